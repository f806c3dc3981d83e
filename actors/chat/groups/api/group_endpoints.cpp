#include "actors/basics/steady_ms.hpp"
#include "actors/chat/conversations/due_alerts.hpp"
#include "actors/chat/files/api/logo_links.hpp"
#include "actors/chat/groups/api/group_writes.hpp"
#include "actors/chat/groups/api/skipped_users.hpp"
#include "actors/chat/groups/api/social_actions.hpp"
#include "actors/chat/groups/sanctions.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/node_api/reads.hpp"
#include "messages/basics/channel_flags.hpp"
#include "messages/basics/notes_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/groups/fetch_group.hpp"
#include "messages/chat/groups/group_rule_names.hpp"
#include "messages/chat/groups/labels.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/options.hpp"

#include <algorithm>
#include <array>
#include <bit>
#include <chrono>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <utility>

// The calls that set and read a whole group. Users have only /channel/settings,
// because even the version would reveal changes of the observers and the notes.

namespace jindou::actors::http {

namespace {

/// Members after `page_end` are known only because the request names them.
void add_member_page(json_object& to, const group_state& x) {
  const std::span known{x.members.begin(),
                        x.page_end.empty()
                          ? x.members.end()
                          : std::ranges::upper_bound(x.members, x.page_end)};
  const auto page
    = known.first(std::min(known.size(), fetch_group::members_max));
  to.array("members", page, json_text)
    .number("member_count", x.facts.member_count)
    .number("more", !x.page_end.empty() || page.size() < known.size() ? 1 : 0);
}

void add_group_settings(json_object& to, const member_facts& x,
                        const option_values& options) {
  const auto hidden
    = options.client_api.closed_on ? command::channel_flags::open : 0;
  for (const auto& one : command::channel_flags::group_flags)
    to.number(one.name, (x.flags & ~hidden & one.bit) != 0 ? 1 : 0);
  to.number("slow_seconds", x.slow_seconds);
  for (const auto& one : named_group_rules)
    to.number(one.name,
              one.holds_in(x, options.client_api.group_lines_on) ? 1 : 0);
}

/// Returns the version that callers see. It is 0 only if the group does not
/// exist.
std::uint64_t version_of_group(const group_state& x) {
  return (x.facts.flags & command::channel_flags::exists) != 0
           ? std::max<std::uint64_t>(x.stored_version, 1)
           : 0;
}

/// Returns the group with at most one page of its members.
std::string group_json(const channel_key& group, const group_state& x,
                       const option_values& options) {
  namespace flags = command::channel_flags;
  json_object res;
  res.text("channel_id", group.id)
    .number("channel_type", group.type)
    .number("exists", (x.facts.flags & flags::exists) != 0 ? 1 : 0)
    .number("version", version_of_group(x))
    .text("name", x.profile.name)
    .text("logo", x.profile.logo)
    .json("extra", x.profile.extra.empty() ? "{}" : x.profile.extra);
  add_member_page(res, x);
  res.text("owner", x.owner)
    .array("admins", x.admins, json_text)
    .array("observers", x.observers, json_text)
    .array("notes", x.staff, json_text)
    .array("labels", labels_in(x.labels), json_text);
  if ((x.facts.flags & flags::has_notes) != 0)
    res.text("notes_group", notes_channel_of(group).id);
  if (const auto id = ticket_of_notes(group, x.facts.flags); !id.empty())
    res.text("notes_of", id);
  add_group_settings(res, x.facts, options);
  return res.number("disband", x.facts.is_disbanded() ? 1 : 0).end();
}

/// Errors: `errc::version_conflict` if the group changes between two pages.
waiting<result<group_state>> read_for_request(http_call& call,
                                              const group_request& x) {
  fetch_group query{x.channel, {}, users_named_in(x)};
  const auto needs_all
    = x.members || query.named.size() > fetch_group::members_max;
  if (needs_all)
    query.named.clear();
  auto res = co_await call.read(query);
  if (!res || !needs_all || res->page_end.empty())
    co_return res;
  CO_TRY(all,
         co_await read_members(call, x.channel, command::list::subscriber));
  CO_TRY(later, co_await call.read(query));
  if (later.stored_version != res->stored_version)
    co_return errc::version_conflict;
  res->page_end.clear();
  res->members.clear();
  for (auto& one : all)
    res->members.push_back(std::move(one.uid));
  co_return res;
}

/// One call of /channel/set or /channel/settings. Each *round* reads, plans and
/// writes.
class group_setter {
public:
  /// It has no value if another call has changed the group meanwhile.
  using outcome = result<std::optional<http_answer>, api_error>;

  group_setter(http_call& call, const group_request& request)
      : call_(call), request_(request) {
    // nop
  }

  waiting<outcome> run_round() {
    const auto before = co_await read_for_request(call_, request_);
    if (!before)
      co_return failure(before.error());
    auto barred = co_await read_prevented_users(call_, request_.channel,
                                                newcomers_in(request_, *before),
                                                policy::occasion::addition);
    if (!barred)
      co_return failure(barred.error());
    skipped_ = *std::move(barred);
    const auto plan
      = plan_group(without_users(request_, skipped_), *before,
                   call_.options.config->client_api.group_lines_on);
    if (!plan)
      co_return counted(plan.error());
    if (plan->steps.empty())
      co_return co_await finish_earlier_call(*before);
    if (request_.expected_version
        && request_.expected_version != version_of_group(*before))
      co_return conflict(*before);
    co_return co_await write(*before, *plan);
  }

private:
  /// This call can be the retry of one that has failed after its entry.
  waiting<outcome> finish_earlier_call(const group_state& group) {
    if (group.has_due_alerts && !request_.is_dry_run)
      if (auto done = co_await announce_due_alerts(call_, request_.channel);
          !done)
        co_return failure(done.error());
    co_return success(group, !has_stepped_);
  }

  waiting<outcome> write(const group_state& before, const group_plan& plan) {
    const auto& group = request_.channel;
    auto entry = entry_for_plan(call_, group, before, plan);
    // One step cannot stop halfway. Without a version, users who keep joining
    // cannot make it fail.
    if (entry && request_.has_only_settings && plan.steps.size() == 1)
      entry->read_version = command::group_put::any_version;
    if (!entry && request_.expected_version)
      co_return counted(social_error_of(
        errc::too_large,
        "with expected_version, a call changes at most 1000 users and 20 "
        "roles, whose uids have at most 900 KB"));
    has_stepped_ = has_stepped_ || !entry;
    if (request_.is_dry_run) {
      has_changed_ = true;
      co_return success(before, !has_stepped_);
    }
    // A logo can be any text, which then gets no address.
    if (const auto held
        = co_await hold_logo(call_, group, request_.profile.logo.value_or(""));
        !held && held.error() != errc::not_found)
      co_return failure(held.error());
    auto writing = entry ? write_at_once(call_, *std::move(entry), before, plan)
                         : write_in_steps(call_, group, plan);
    const auto after = co_await std::move(writing);
    if (!after)
      co_return failure(after.error());
    has_changed_ = true;
    co_return success(*after, !has_stepped_);
  }

  std::string json_of(const group_state& x) const {
    return group_json(request_.channel, x, *call_.options.config);
  }

  outcome success(const group_state& x, bool is_atomic) const {
    if (request_.has_only_settings)
      return std::optional{http_answer{200, ok_json()}};
    json_object res;
    res.number("changed", has_changed_ || has_stepped_ ? 1 : 0)
      .number("atomic", is_atomic ? 1 : 0)
      .json("group", json_of(x));
    return std::optional{http_answer{200, add_skipped(res, skipped_).end()}};
  }

  outcome conflict(const group_state& x) const {
    constexpr unsigned status = 409;
    return std::optional{
      http_answer{status, json_object{}
                            .number("status", status)
                            .text("code", "version_conflict")
                            .text("msg", "the group has another version")
                            .text("outcome", "final")
                            .json("group", json_of(x))
                            .end()}};
  }

  outcome failure(errc e) const {
    if (e == errc::version_conflict)
      return std::optional<http_answer>{};
    if (e == errc::not_allowed && !request_.has_only_settings)
      return notes_id_taken();
    return social_failure(call_, e);
  }

  api_error counted(api_error x) const {
    if (x.code == "limit_reached")
      call_.options.counters->add(counter::social_limits_reached);
    return x;
  }

  http_call& call_;
  const group_request& request_;
  skipped_users skipped_;
  bool has_changed_ = false;
  /// True if a round has written single steps.
  bool has_stepped_ = false;
};

/// Each further round needs another call that has succeeded meanwhile. The
/// random pauses keep many such calls from filling the log with rejections.
waiting<api_result> set_whole_group(http_call& call, group_request request) {
  constexpr std::int64_t rounds_max = 50;
  constexpr std::int64_t pause_us_per_round = 4'000;
  if (auto why = objection_to_flags(*call.options.config, request.channel,
                                    request.flags_on))
    co_return *std::move(why);
  if ((request.flags_on & command::channel_flags::chat_send_ban) != 0
      && !call.is_upgraded())
    co_return error_of(errc::needs_upgrade);
  // The change of an earlier attempt may not be visible on all nodes yet.
  if (!request.is_dry_run)
    call.note_change(data_owner::channel(request.channel));
  group_setter setter{call, request};
  for (std::int64_t round = 1; round <= rounds_max; ++round) {
    CO_TRY(done, co_await setter.run_round());
    if (auto& answer = done)
      co_return *std::move(answer);
    co_await call.pause(
      std::chrono::microseconds{steady_ns() % (round * pause_us_per_round)});
  }
  co_return api_error{503, "conflict", "other calls keep changing the group"};
}

prepared<group_request> classify_settings(http_call& call, group_request x) {
  x.by = acting_user(call);
  if (call.caller.is_user()
      && ((x.flags_on | x.flags_off) & command::channel_flags::open) != 0)
    call.action = policy::action::set_open;
  co_return x;
}

constexpr auto administrator_fields = [] {
  using namespace command::channel_flags;
  constexpr std::size_t others = 3;
  std::array<user_field,
             others + std::popcount(settable_by(setter::administrators))>
    res{{{"channel_id"}, {"channel_type"}, {"slow_seconds"}}};
  auto next = others;
  for (const auto& x : group_flags)
    if (x.set_by == setter::administrators)
      res.at(next++) = {x.name};
  return res;
}();

json_response describe_whole_group(http_call& call, fetch_group query) {
  CO_TRY(found, co_await call.read(query));
  co_return group_json(query.channel, found, *call.options.config);
}

} // namespace

std::span<const route> whole_group_routes() {
  static constexpr route rows[]{
    route::write("/channel/set", steps<parse_group_request, set_whole_group>)
      .coded()
      .with_large_body(),
    route::write(
      "/channel/settings",
      prepared_steps<parse_group_settings, classify_settings, set_whole_group>)
      .coded()
      .for_users(policy::action::set_read_only, administrator_fields),
    route::read("/channel/describe",
                steps<parse_group_page, describe_whole_group>)
      .coded()
      .failures(social_failure),
  };
  return rows;
}

} // namespace jindou::actors::http
