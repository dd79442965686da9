name: croft
description: A home datacentre as one dependency graph
runtime:
  name: nodejs
  options:
    typescript: false
options:
  # Every preview refreshes all resources, including those of plugins that would not read anything otherwise.
  refresh: always
plugins:
  providers:
    - name: croft
      path: provider/bin
