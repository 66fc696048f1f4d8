//! The code that the products with an elected leader share.

use super::Deployment;
use machine::NodeId;
use protocols::store::elected::Elected;
use store_kit::setups::ProductStore;

/// Returns a product's `model` as a store whose initial leader is that of the deployment.
pub(super) fn store(mut model: Elected, deployment: &Deployment<'_>) -> ProductStore {
    model.leader = NodeId(deployment.sites.leader as u8);
    ProductStore::Elected(model)
}
