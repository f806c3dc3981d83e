#pragma once

#include "actors/channel/change_router.hpp"
#include "actors/named_tokens.hpp"
#include "apps/node/replicas/local_replicas.hpp"

#include <memory>

namespace jindou::app {

/// Reads the named tokens as they are applied here, which needs no leader, and
/// has them follow the applier. A control group that cannot be read has none.
std::shared_ptr<actors::named_tokens>
follow_named_tokens(actors::change_router& news,
                    const local_replicas& replicas);

} // namespace jindou::app
