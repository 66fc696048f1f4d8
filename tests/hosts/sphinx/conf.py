project = "Replication"
version = "1"
copyright = "The authors"
extensions = ["myst_parser"]
html_theme = "furo"
