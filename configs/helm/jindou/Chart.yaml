apiVersion: v2
name: jindou
description: An instant-messaging server, as a single node or a Raft cluster
type: application
version: 0.12.0
appVersion: "0.12.0"
keywords: [chat, messaging, wukongim]
