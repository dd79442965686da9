apiVersion: v2
name: own-ingress
description: A web app that brings its own Ingresses, as most published charts do.
version: 0.1.0
