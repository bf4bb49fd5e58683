# What all Cassandra nodes of the bench share. CassandraCluster appends each node's addresses and token.
cluster_name: bench
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
endpoint_snitch: SimpleSnitch
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "127.8.3.1,127.8.3.2,127.8.3.3"
num_tokens: 1
auto_bootstrap: false

# A replica syncs its commit log before it acknowledges a write. By default it would sync every ten seconds.
commitlog_sync: batch

# The faster structures of Cassandra 5, which are off by default for the sake of upgrades.
storage_compatibility_mode: NONE
memtable_allocation_type: offheap_objects
memtable:
  configurations:
    default:
      class_name: TrieMemtable
sstable:
  selected_format: bti

# New nodes answer slowly while they compile their code, and that should not count as an error.
read_request_timeout: 30s
write_request_timeout: 30s
request_timeout: 30s
native_transport_timeout: 30s

