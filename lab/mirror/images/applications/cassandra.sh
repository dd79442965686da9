#!/bin/sh
# Starts a node with the variables of the official image that charts/cassandra sets. Its arguments, `cassandra -f`, are ignored.
set -eu

settings=/tmp/cassandra.yaml
cat "$CASSANDRA_CONF/cassandra.yaml" - >"$settings" <<END
cluster_name: $CASSANDRA_CLUSTER_NAME
listen_address: $CASSANDRA_LISTEN_ADDRESS
broadcast_rpc_address: $CASSANDRA_LISTEN_ADDRESS
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters: [{ seeds: "$CASSANDRA_SEEDS" }]
END

# Cassandra uses these internals of Java.
modules='--add-opens=java.rmi/sun.rmi.registry=ALL-UNNAMED --add-opens=java.management.rmi/com.sun.jmx.remote.internal.rmi=ALL-UNNAMED'
for package in java.io java.lang java.lang.module java.lang.ref java.lang.reflect java.math java.net java.nio java.util \
  java.util.concurrent java.util.concurrent.atomic jdk.internal.loader jdk.internal.misc jdk.internal.ref jdk.internal.reflect \
  jdk.internal.util sun.nio.ch; do
  modules="$modules --add-opens=java.base/$package=ALL-UNNAMED"
done

# The optimising compiler and a concurrent collector cost a lab more than they save.
exec /usr/lib/jvm/java-17-openjdk-amd64/bin/java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx"$MAX_HEAP_SIZE" $modules \
  -javaagent:"$(echo /opt/cassandra/lib/jamm-*.jar)" -Djava.net.preferIPv4Stack=true -Dcassandra-foreground=yes \
  -Dcassandra.config="file://$settings" -Dcassandra.storagedir=/var/lib/cassandra -Dcassandra.jmx.local.port=7199 \
  -cp "$CASSANDRA_CONF:/opt/cassandra/lib/*" org.apache.cassandra.service.CassandraDaemon
