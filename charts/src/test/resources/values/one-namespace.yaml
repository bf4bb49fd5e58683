# One operator for two namespaces, without leader election.
replicas: 1
leaderElection: {enabled: false}
watchNamespaces: [orders, carts]
networkPolicy: {enabled: false}
rbac: {secretNames: [demo-admin, demo-ca, demo-keys, shop-kvuser]}
