# The namespaces and endpoints that reachable.txt refers to.
namespaces:
  kvorum-system: {}
  shop: {}
  library: {}
  front: {team: front}
  monitoring: {}
  elsewhere: {}
  kube-system: {}
clusters:
  orders:
    namespace: shop
    spec:
      replicas: 3
      zones: [{name: zone-a}, {name: zone-b}, {name: zone-c}]
      clients:
        from:
        - podSelector: {matchLabels: {app: web}}
        - namespaceSelector: {matchLabels: {team: front}}
        - ipBlock: {cidr: 10.20.0.0/16, except: [10.20.9.0/24]}
      monitoring:
        from:
        - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}
          podSelector: {matchLabels: {app.kubernetes.io/name: prometheus}}
  carts:
    namespace: shop
    spec: {replicas: 3, zones: [{name: zone-a}, {name: zone-b}, {name: zone-c}]}
  books:
    namespace: library
    spec: {replicas: 3, zones: [{name: zone-a}, {name: zone-b}, {name: zone-c}]}
endpoints:
  # The pods of nodes, with the labels that the operator gives them.
  orders-a:
    namespace: shop
    labels: {app.kubernetes.io/name: kvorum, app.kubernetes.io/instance: orders, app.kubernetes.io/managed-by: kvorum-operator, app.kubernetes.io/component: node, kvorum.dev/cluster: orders}
  orders-b:
    namespace: shop
    labels: {app.kubernetes.io/name: kvorum, app.kubernetes.io/instance: orders, app.kubernetes.io/managed-by: kvorum-operator, app.kubernetes.io/component: node, kvorum.dev/cluster: orders}
  carts-a:
    namespace: shop
    labels: {app.kubernetes.io/name: kvorum, app.kubernetes.io/instance: carts, app.kubernetes.io/managed-by: kvorum-operator, app.kubernetes.io/component: node, kvorum.dev/cluster: carts}
  carts-b:
    namespace: shop
    labels: {app.kubernetes.io/name: kvorum, app.kubernetes.io/instance: carts, app.kubernetes.io/managed-by: kvorum-operator, app.kubernetes.io/component: node, kvorum.dev/cluster: carts}
  books-a:
    namespace: library
    labels: {app.kubernetes.io/name: kvorum, app.kubernetes.io/instance: books, app.kubernetes.io/managed-by: kvorum-operator, app.kubernetes.io/component: node, kvorum.dev/cluster: books}
  # The labels of a node of orders, in a namespace where no cluster is.
  impostor:
    namespace: elsewhere
    labels: {app.kubernetes.io/name: kvorum, app.kubernetes.io/instance: orders, app.kubernetes.io/managed-by: kvorum-operator, app.kubernetes.io/component: node, kvorum.dev/cluster: orders}
  operator: {namespace: kvorum-system, labels: {app.kubernetes.io/name: kvorum-operator, app.kubernetes.io/instance: kvorum-operator}}
  standby: {namespace: kvorum-system, labels: {app.kubernetes.io/name: kvorum-operator, app.kubernetes.io/instance: kvorum-operator}}
  neighbour: {namespace: kvorum-system, labels: {app: debug}}
  web: {namespace: shop, labels: {app: web}}
  batch: {namespace: shop, labels: {app: batch}}
  front: {namespace: front, labels: {app: shop-window}}
  # Named like a client of orders, in another namespace.
  false-web: {namespace: elsewhere, labels: {app: web}}
  prometheus: {namespace: monitoring, labels: {app.kubernetes.io/name: prometheus}}
  grafana: {namespace: monitoring, labels: {app.kubernetes.io/name: grafana}}
  false-prometheus: {namespace: elsewhere, labels: {app.kubernetes.io/name: prometheus}}
  dns: {namespace: kube-system, labels: {k8s-app: kube-dns}}
  office: {address: 10.20.1.5}
  guests: {address: 10.20.9.5}
  internet: {address: 203.0.113.7}
  api-server: {address: 198.51.100.2}
