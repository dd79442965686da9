apiVersion: v2
name: keeper
description: One pod, with or without a claim
version: 1.0.0
