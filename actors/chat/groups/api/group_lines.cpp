#include "actors/chat/groups/api/group_lines.hpp"

#include "actors/http/api/json/json_body.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "messages/chat/groups/group_line_type.hpp"

#include <algorithm>
#include <iterator>
#include <ranges>
#include <utility>

namespace jindou::actors::http {

namespace {

/// A sentence cannot name more. `count` has the whole number.
constexpr std::size_t line_uids_max = 10;

/// Follows the subscribers of a group through commands.
struct member_preview {
  std::set<std::string> before;
  std::set<std::string> after = before;
  std::string by = {};
  line_action addition = line_actions::added;

  void operator()(const command::group_create& x) {
    by = x.by;
    addition = line_actions::created;
    add(x.uids);
  }

  void operator()(const command::group_add& x) {
    by = x.by;
    add(x.uids);
  }

  void operator()(const command::group_remove& x) {
    by = x.by;
    remove(x.uids);
  }

  /// The user may have left since `before` was read, and must not return
  /// unnoticed.
  void operator()(const command::group_join& x) {
    by = x.uid;
    before.erase(x.uid);
    after.insert(x.uid);
  }

  void operator()(const command::invite_join& x) {
    (*this)(command::group_join{x.channel, x.uid});
  }

  void operator()(const command::join_request_end& x) {
    by = x.by;
    if (x.approved)
      after.insert(x.uid);
  }

  void operator()(const command::members_add& x) {
    if (x.list != command::list::subscriber)
      return;
    if (x.reset)
      after.clear();
    add(x.uids);
  }

  void operator()(const command::group_put& x) {
    for (const auto& step : command::steps_of(x))
      if (const auto* some = std::get_if<command::members_remove>(&step))
        (*this)(*some);
  }

  void operator()(const command::members_assign& x) {
    add(x.uids);
  }

  void operator()(const command::members_remove& x) {
    if (x.list == command::list::subscriber)
      remove(x.uids);
  }

  /// Without the line of a removal, members would know that the user stays.
  void operator()(const command::observers_add& x) {
    remove(x.uids);
  }

  void operator()(const auto& /*other command*/) {
  }

  void add(const std::vector<std::string>& uids) {
    after.insert(uids.begin(), uids.end());
    after.erase("");
  }

  void remove(const std::vector<std::string>& uids) {
    for (const auto& uid : uids)
      after.erase(uid);
  }
};

/// True if the line with this payload may have removed one of `uids`.
bool may_remove_any(std::string_view payload,
                    const std::vector<std::string>& uids) {
  json_fields x{payload};
  const auto named = x.names("uids");
  return x.name("action") == line_actions::removed.name
         && (named.size() >= line_uids_max
             || std::ranges::find_first_of(named, uids) != named.end());
}

} // namespace

std::vector<group_line> member_lines(const std::set<std::string>& before,
                                     std::span<const command::any> commands) {
  member_preview x{before};
  for (const auto& one : commands)
    std::visit(x, one);
  if (x.after.empty() || x.after.size() > line_members_max)
    return {};
  std::vector<group_line> res{{line_actions::removed, x.by},
                              {x.addition, x.by}};
  std::ranges::set_difference(x.before, x.after,
                              std::back_inserter(res.front().uids));
  std::ranges::set_difference(x.after, x.before,
                              std::back_inserter(res.back().uids));
  std::erase_if(res, [](const group_line& line) { return line.uids.empty(); });
  return res;
}

std::string payload_of(const group_line& x) {
  const auto named
    = std::span{x.uids}.first(std::min(x.uids.size(), line_uids_max));
  return json_object{}
    .number("type", group_line_type)
    .text("action", x.action.name)
    .text("operator_uid", x.operator_uid)
    .array("uids", named, json_text)
    .number("count", x.uids.size())
    .text("content", x.action.content)
    .end();
}

bool repeats_line(const group_line& x,
                  std::span<const std::string_view> recent) {
  const auto same = payload_of(x);
  const auto adds = x.action.name == line_actions::added.name;
  for (const auto payload : std::views::reverse(recent)) {
    if (payload == same)
      return true;
    if (adds && may_remove_any(payload, x.uids))
      return false;
  }
  return false;
}

} // namespace jindou::actors::http
