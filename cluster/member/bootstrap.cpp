#include "cluster/member/bootstrap.hpp"

namespace jindou::cluster {

void bootstrap_groups(roster&, const catch_up&) {
  // nop
}

} // namespace jindou::cluster
