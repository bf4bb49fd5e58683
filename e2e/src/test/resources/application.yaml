# An application's pod, which knows the cluster only by its user's Secret. Its programs are those of the tests' computer.
apiVersion: v1
kind: Pod
metadata: {name: application}
spec:
  automountServiceAccountToken: false
  enableServiceLinks: false
  terminationGracePeriodSeconds: 0
  securityContext: {runAsUser: 20001}
  containers:
  - name: application
    image: kvorum.test/client:1
    imagePullPolicy: Never
    env:
    - {name: PATH, value: "/jdk/bin:/usr/bin:/bin"}
    volumeMounts:
    - {name: binding, mountPath: /binding}
    - {name: other-ca, mountPath: /other-ca}
    - {name: tmp, mountPath: /tmp}
    - {name: clients, mountPath: /clients, readOnly: true}
    - {name: jdk, mountPath: /jdk, readOnly: true}
    - {name: usr, mountPath: /usr, readOnly: true}
    - {name: lib, mountPath: /lib, readOnly: true}
    - {name: lib64, mountPath: /lib64, readOnly: true}
  volumes:
  - {name: binding, secret: {secretName: shop-kvuser}}
  - {name: other-ca, configMap: {name: kube-root-ca.crt}}
  - {name: tmp, emptyDir: {}}
  - {name: clients, hostPath: {path: "@CLIENTS@", type: Directory}}
  - {name: jdk, hostPath: {path: "@JDK@", type: Directory}}
  - {name: usr, hostPath: {path: /usr, type: Directory}}
  - {name: lib, hostPath: {path: /lib, type: Directory}}
  - {name: lib64, hostPath: {path: /lib64, type: Directory}}
