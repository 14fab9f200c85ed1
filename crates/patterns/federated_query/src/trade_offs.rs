//! What each setting buys and costs.

use crate::kit::trade_offs::TradeOffs;

pub(super) const TRADE_OFFS: TradeOffs = TradeOffs::NONE;
