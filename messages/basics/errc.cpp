#include "messages/basics/errc.hpp"

namespace jindou {

// NOLINTNEXTLINE(readability-function-size): a table
std::string_view to_string(errc e) {
  switch (e) {
  case errc::none:
    return "none";
  case errc::malformed:
    return "malformed";
  case errc::too_large:
    return "too_large";
  case errc::bad_payload:
    return "bad_payload";
  case errc::bad_client_key:
    return "bad_client_key";
  case errc::auth_failed:
    return "auth_failed";
  case errc::unsupported:
    return "unsupported";
  case errc::forbidden_payload:
    return "forbidden_payload";
  case errc::banned:
    return "banned";
  case errc::send_banned:
    return "send_banned";
  case errc::disbanded:
    return "disbanded";
  case errc::denied:
    return "denied";
  case errc::not_allowed:
    return "not_allowed";
  case errc::not_subscribed:
    return "not_subscribed";
  case errc::not_found:
    return "not_found";
  case errc::invalid_argument:
    return "invalid_argument";
  case errc::vetoed:
    return "vetoed";
  case errc::version_conflict:
    return "version_conflict";
  case errc::request_reused:
    return "request_reused";
  case errc::too_many_contacts:
    return "too_many_contacts";
  case errc::frozen:
    return "frozen";
  case errc::final_messages:
    return "final_messages";
  case errc::reserved_for_notes:
    return "reserved_for_notes";
  case errc::busy:
    return "busy";
  case errc::lost:
    return "lost";
  case errc::quarantined:
    return "quarantined";
  case errc::stopping:
    return "stopping";
  case errc::rate_limited:
    return "rate_limited";
  case errc::group_erasing:
    return "group_erasing";
  case errc::slow_mode:
    return "slow_mode";
  case errc::bad_name:
    return "bad_name";
  case errc::forbidden_channel:
    return "forbidden_channel";
  case errc::payload_too_large:
    return "payload_too_large";
  case errc::reserved_type:
    return "reserved_type";
  case errc::bad_shape:
    return "bad_shape";
  case errc::forbidden_word:
    return "forbidden_word";
  case errc::forbidden_mention:
    return "forbidden_mention";
  case errc::too_many_connections:
    return "too_many_connections";
  case errc::not_leader:
    return "not_leader";
  case errc::unavailable:
    return "unavailable";
  case errc::unknown:
    return "unknown";
  case errc::corrupt:
    return "corrupt";
  case errc::disk_failed:
    return "disk_failed";
  case errc::needs_upgrade:
    return "needs_upgrade";
  case errc::disk_full:
    return "disk_full";
  }
  return "undefined";
}

bool retryable(errc e) {
  switch (e) {
  case errc::busy:
  case errc::lost:
  case errc::stopping:
  case errc::rate_limited:
  case errc::group_erasing:
  case errc::too_many_connections:
  case errc::not_leader:
  case errc::unavailable:
  case errc::unknown:
  case errc::disk_full:
    return true;
  default:
    return false;
  }
}

bool is_fault(errc e) {
  switch (e) {
  case errc::lost:
  case errc::quarantined:
  case errc::unavailable:
  case errc::unknown:
  case errc::corrupt:
  case errc::disk_failed:
  case errc::disk_full:
    return true;
  default:
    return false;
  }
}

} // namespace jindou
