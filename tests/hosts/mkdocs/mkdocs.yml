site_name: Replication
nav: [index.md, raft/index.md, next.md]
theme:
  name: material
  font: false
  features: [navigation.footer]
  palette:
    - scheme: default
      toggle: { icon: material/brightness-7, name: Dark }
    - scheme: slate
      toggle: { icon: material/brightness-4, name: Light }
