apiVersion: v2
name: abad
description: Nodes that agree on one log, even if some of them are faulty
type: application
version: 0.2.0
appVersion: 0.3.0
kubeVersion: ">=1.27.0-0"
