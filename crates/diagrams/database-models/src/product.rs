//! The list of the products that have a model.

use super::Descriptor;
use crate::{
    cassandra, cockroachdb, cosmos, dynamodb, etcd, kafka, mongodb, mysql, postgres, redis, riak,
    spanner,
};
use params::choice;

choice! {
    /// A product that has a model.
    pub enum Product {
        /// The figure runs the replication mechanism that `store` or the two switches select.
        None "none" => "no product",
        /// Apache Cassandra, which has no leader and orders writes by wall-clock timestamps.
        Cassandra "cassandra" => "Cassandra",
        /// One range of CockroachDB.
        CockroachDb "cockroachdb" => "CockroachDB",
        /// Azure Cosmos DB with one write region.
        Cosmos "cosmos" => "Cosmos DB",
        /// One partition of an Amazon DynamoDB table.
        DynamoDb "dynamodb" => "DynamoDB",
        /// An etcd cluster.
        Etcd "etcd" => "etcd",
        /// One partition of an Apache Kafka topic. The last server is the controller.
        Kafka "kafka" => "Kafka",
        /// A MongoDB replica set.
        MongoDb "mongodb" => "MongoDB",
        /// MySQL Group Replication with a single primary.
        MySql "mysql" => "MySQL Group Replication",
        /// PostgreSQL with streaming replication, and with Patroni for failover.
        Postgres "postgres" => "PostgreSQL",
        /// Redis or Valkey, with Sentinel for failover.
        Redis "redis" => "Redis",
        /// Riak KV, which has no leader and uses sloppy quorums.
        Riak "riak" => "Riak",
        /// One split of Google Spanner.
        Spanner "spanner" => "Spanner",
    }
}

impl Product {
    /// Returns the product's descriptor. [`Product::None`] has none.
    pub const fn descriptor(self) -> Option<&'static Descriptor> {
        Some(match self {
            Self::None => return None,
            Self::Cassandra => &cassandra::DESCRIPTOR,
            Self::CockroachDb => &cockroachdb::DESCRIPTOR,
            Self::Cosmos => &cosmos::DESCRIPTOR,
            Self::DynamoDb => &dynamodb::DESCRIPTOR,
            Self::Etcd => &etcd::DESCRIPTOR,
            Self::Kafka => &kafka::DESCRIPTOR,
            Self::MongoDb => &mongodb::DESCRIPTOR,
            Self::MySql => &mysql::DESCRIPTOR,
            Self::Postgres => &postgres::DESCRIPTOR,
            Self::Redis => &redis::DESCRIPTOR,
            Self::Riak => &riak::DESCRIPTOR,
            Self::Spanner => &spanner::DESCRIPTOR,
        })
    }
}
