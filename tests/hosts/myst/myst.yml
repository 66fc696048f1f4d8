version: 1
site:
  template: ./theme
