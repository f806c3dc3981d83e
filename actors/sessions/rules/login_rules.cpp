#include "actors/sessions/rules/login_rules.hpp"

#include "messages/basics/channel_id.hpp"
#include "messages/basics/ids.hpp"
#include "messages/limits.hpp"
#include "messages/policy/guests.hpp"

#include <string_view>

namespace jindou::actors {

namespace {

constexpr std::string_view blanks{" \t\n\v\f\r"};

bool is_a_uid(std::string_view uid) {
  if (is_guest(uid))
    uid.remove_prefix(guest_prefix.size());
  return uid.find_first_not_of(blanks) != std::string_view::npos
         && !has_special_characters(uid);
}

} // namespace

login_verdict judge_login(const wire::connect_frame& f) {
  if (!is_a_uid(f.uid))
    return login_verdict::close;
  if (f.uid.size() > limits::name_bytes_max || !is_speakable(f.uid)
      || f.device_id.size() > limits::name_bytes_max
      || f.device_id == well_known::system_device)
    return login_verdict::refuse;
  return login_verdict::ask;
}

} // namespace jindou::actors
