apiVersion: v2
name: ledger
description: A web app with PostgreSQL, with the habits of published charts.
version: 1.0.0
