# publish.py adds the pages and their order.
site_name: Raftarium's manual
use_directory_urls: false
theme:
  name: material
  custom_dir: theme
  font: false  # it would come from another host
  favicon: raftarium.svg
  features: [navigation.sections]
plugins:
  - search:
      # Options, positions and endings are found by their words. signs.js splits a query in the same way.
      separator: '[\s\-:.,=/()\[\]|，。、：；（）]+'
extra:
  generator: false
extra_css: [site.css, manual.css]
markdown_extensions:
  - tables
  - pymdownx.superfences
  - toc:
      permalink: true
      # A heading has the same address as on GitHub.
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}
