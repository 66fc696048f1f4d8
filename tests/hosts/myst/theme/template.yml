# An empty theme. It lets MyST write a page's syntax tree without downloading a theme.
jtex: v1
title: Empty
