apiVersion: v2
name: abad
description: A replicated log with asynchronous Byzantine fault-tolerant consensus
type: application
version: 0.2.0
appVersion: 0.4.1
kubeVersion: ">=1.27.0-0"
