#pragma once

#include "actors/inspection/alerts/alert_rules.hpp"
#include "messages/raft/raft_snapshot.hpp"

#include <cstdint>
#include <string>
#include <vector>

/// The alert rules about the set-up of a node: its options and its
/// certificates. Pure.
namespace jindou::actors::inspection {

/// Returns an alert for each option that has another value on a running member
/// than on this node. The field `what` is the name of the option.
std::vector<alert> differing_options(const raft_snapshot& cluster);

/// The time when the first certificate in a file expires.
struct certificate_end {
  /// The option that names the file.
  std::string option;
  /// Units: seconds since 1970.
  std::int64_t end_s = 0;
};

/// Returns an alert for each file that expires within 14 days, or has expired.
std::vector<alert>
expiring_certificates(const std::vector<certificate_end>& all,
                      std::int64_t now_s);

} // namespace jindou::actors::inspection
