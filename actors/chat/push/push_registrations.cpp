#include "actors/chat/push/push_registrations.hpp"

#include "messages/basics/try.hpp"
#include "messages/catalog/command.hpp"
#include "messages/tables/feature_rows.hpp"
#include "messages/text/hex.hpp"
#include "messages/wire/sha256.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors {

namespace {

bool is_recent_repeat(push_registration old, const push_registration& x) {
  // A time that is too far ahead wraps around, and so is renewed too.
  const auto age = x.registered - std::exchange(old.registered, x.registered);
  return age < keyed::push_changes_row::hour_ms && old == x;
}

waiting<result<applied_list>>
propose_push_command(node_call& call, data_owner to, command::any x) {
  std::vector<command::any> one;
  one.push_back(std::move(x));
  co_return co_await call.propose(to, one);
}

/// Deletes the rows that a new registration has made useless. They cause no
/// push and end after 270 days, so a failure does not matter.
waiting<void> drop_replaced_rows(node_call& call, push_registration fresh,
                                 std::vector<push_registration> before,
                                 keyed::push_owner_row owner) {
  proposal_list all;
  if (!owner.uid.empty() && owner.uid != fresh.uid)
    all.add(data_owner::user(owner.uid),
            command::push_drop{owner.id, owner.uid, owner.registered});
  if (before.size() >= push_registration::per_user_max
      && std::ranges::count(before, fresh.id, &push_registration::id) == 0) {
    const auto& oldest
      = *std::ranges::min_element(before, {}, &push_registration::registered);
    all.add(owner_of_push_id(oldest.id),
            command::push_drop{oldest.id, oldest.uid, oldest.registered});
  }
  [[maybe_unused]] const auto done = co_await call.propose_all(std::move(all));
}

using registration_lists = std::vector<std::vector<push_registration>>;

void add_push_options(std::vector<push_registration>& to,
                      const std::vector<keyed::push_options_row>& all) {
  for (const auto& x : all)
    if (const auto own = std::ranges::find(to, x.id, &push_registration::id);
        own != to.end())
      own->options = x.options;
}

/// It asks only for the options of users who have a registration.
waiting<result<registration_lists>>
read_with_options(node_call& call, std::vector<std::string> uids) {
  using keyed::push_options_row;
  using keyed::push_registration_row;
  std::vector<fetch_rows> queries;
  queries.reserve(uids.size());
  for (const auto& uid : uids)
    queries.push_back(
      keyed::query_rows(keyed::rows_with<push_registration_row>(uid)));
  CO_TRY(found, co_await call.read_each(std::move(queries)));
  registration_lists res(uids.size());
  std::vector<fetch_rows> further;
  for (std::size_t i = 0; i < uids.size(); ++i) {
    for (auto& x : found[i])
      res[i].push_back({keyed::take_row<push_registration_row>(x)});
    if (!res[i].empty())
      further.push_back(
        keyed::query_rows(keyed::rows_with<push_options_row>(uids[i])));
  }
  if (further.empty())
    co_return res;
  CO_TRY(options, co_await call.read_each(std::move(further)));
  auto next = options.begin();
  for (auto& of_user : res)
    if (!of_user.empty())
      add_push_options(of_user,
                       keyed::rows_as<push_options_row>(std::move(*next++)));
  co_return res;
}

/// Most registrations have no options, and need no row for them.
command::any put_command_of(const push_registration& x) {
  const keyed::push_registration_row& row = x;
  if (x.options == keyed::push_options{})
    return command::push_put{row};
  return command::push_options_put{row, x.options};
}

} // namespace

std::string push_id_of(push_provider provider, std::string_view token) {
  const auto text = std::string{to_string(provider)}.append(" ").append(token);
  return hex_of(wire::sha256(as_bytes(text))).substr(0, keyed::push_id_bytes);
}

waiting<result<std::vector<push_registration>>>
read_stored_registrations(node_call& call, std::string uid) {
  std::vector<std::string> uids{std::move(uid)};
  CO_TRY(found, co_await read_with_options(call, std::move(uids)));
  co_return std::move(found.front());
}

waiting<result<std::vector<std::vector<push_registration>>>>
read_registrations(node_call& call, std::vector<std::string> uids,
                   std::uint64_t now) {
  CO_TRY(found, co_await read_with_options(call, std::move(uids)));
  co_return co_await current_registrations(call, std::move(found), now);
}

waiting<result<registration_lists>>
current_registrations(node_call& call, registration_lists stored,
                      std::uint64_t now) {
  std::vector<fetch_push_owner> tokens;
  for (const auto& of_user : stored)
    for (const auto& x : of_user)
      tokens.push_back({x.id, {}});
  if (tokens.empty())
    co_return stored;
  CO_TRY(owners, co_await call.read_each(std::move(tokens)));
  std::vector<std::vector<push_registration>> res(stored.size());
  auto owner = owners.begin();
  for (std::size_t i = 0; i < stored.size(); ++i)
    for (auto& x : stored[i])
      if ((owner++)->uid == x.uid && !x.has_ended(now))
        res[i].push_back(std::move(x));
  co_return res;
}

/// The registration comes before the claim, because its rule has the limit.
waiting<result<bool>> write_registration(node_call& call, push_registration x) {
  CO_TRY(before, co_await read_stored_registrations(call, x.uid));
  fetch_push_owner query{x.id, {}};
  CO_TRY(owner, co_await call.read(std::move(query)));
  const auto old = std::ranges::find(before, x.id, &push_registration::id);
  if (old != before.end() && is_recent_repeat(*old, x) && owner.uid == x.uid
      && owner.registered == old->registered)
    co_return false;
  const auto put = put_command_of(x);
  CO_TRY(first_error(
    co_await propose_push_command(call, data_owner::user(x.uid), put)));
  const command::any claim = command::push_claim{{x.id, x.uid, x.registered}};
  CO_TRY(first_error(
    co_await propose_push_command(call, owner_of_push_id(x.id), claim)));
  co_await drop_replaced_rows(call, std::move(x), std::move(before),
                              std::move(owner));
  co_return true;
}

waiting<result<bool>> remove_registration(node_call& call,
                                          push_registration x) {
  const command::any drop = command::push_drop{x.id, x.uid, x.registered};
  const auto done
    = co_await propose_push_command(call, data_owner::user(x.uid), drop);
  CO_TRY(first_error(done));
  // An owner without a registration causes no push, and ends after 270 days.
  [[maybe_unused]] const auto released
    = co_await propose_push_command(call, owner_of_push_id(x.id), drop);
  co_return done->front().changed != 0;
}

} // namespace jindou::actors
