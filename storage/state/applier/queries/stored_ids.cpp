#include "storage/state/applier/queries/stored_ids.hpp"

#include "messages/basics/channel_flags.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/catalog/feature_tables.hpp"
#include "storage/chat/groups/rules/apply_group_erasure.hpp"
#include "storage/chat/groups/rules/channel_status.hpp"
#include "storage/state/applier/served_replicas.hpp"
#include "storage/state/replica_store.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace jindou::storage {

namespace {

/// A seek takes about as long as reading this many rows of the same user.
constexpr int own_rows_before_seek = 4;

/// A device has no row without its user.
std::vector<const keyed::description*> tables_owned_by_users() {
  std::vector res{&keyed::description_of<user_row>,
                  &keyed::description_of<conversation_row>};
  for (const auto* x : keyed::all_feature_tables())
    if (x->owned_by == keyed::owner::user)
      res.push_back(x);
  return res;
}

/// Visits the owners of a table's rows, from the uid `from` on.
result<void> visit_owners(keyed_tables& in, const keyed::description& of,
                          std::string from, const first_names::visitor& visit) {
  for (auto passed = own_rows_before_seek; passed == own_rows_before_seek;) {
    passed = 0;
    std::string uid;
    const auto next = [&](row_values& row) {
      if (std::get<std::string>(row[0]) == uid)
        return ++passed < own_rows_before_seek;
      passed = 0;
      uid = std::move(std::get<std::string>(row[0]));
      return visit({channel_type::person, uid});
    };
    row_range rest{&of, {std::move(from)}};
    rest.complete_start();
    TRY(in.scan(rest, next));
    from = uid + '\0';
  }
  return {};
}

} // namespace

stored_ids::stored_ids(const channel_key& of, const std::string& after,
                       std::size_t limit)
    : type_(of.type),
      limit_(limit),
      with_rows_({type_, type_, of.id, {type_, after}, limit}),
      with_channel_({type_,
                     type_,
                     of.id,
                     {type_, after},
                     limit,
                     type_ == channel_type::person}) {
  // nop
}

/// It goes on after an error, so that one run finds all pages that it lacks.
result<void> stored_ids::add(replica_store& in) {
  auto res = in.channels().add_names(with_channel_);
  const auto add_source = [&](const first_names::scan& source) {
    if (auto done = with_rows_.add_sorted(source); !done && res)
      res = std::move(done);
  };
  add_source([&in](const auto& from, const auto& visit) {
    return in.rows().scan(
      rows_with<keyed::profile_row>().from(from), [&visit](row_values& row) {
        return visit(keyed::take_row<keyed::profile_row>(row).channel);
      });
  });
  if (type_ == channel_type::person)
    for (const auto* of : tables_owned_by_users())
      add_source([&](const auto& from, const auto& visit) {
        return visit_owners(in.rows(), *of, from.id, visit);
      });
  return res;
}

std::set<channel_key> stored_ids::candidates() const {
  auto res = with_rows_.keys();
  res.insert(with_channel_.keys().begin(), with_channel_.keys().end());
  while (res.size() > limit_)
    res.erase(std::prev(res.end()));
  return res;
}

result<bool> stored_ids::has_data(replica_store& in, const channel_key& x) {
  namespace flags = command::channel_flags;
  if (is_command_channel(x.id))
    return false;
  TRY(found, in.channels().find(x.type, x.id));
  if (found == nullptr)
    return result<bool>{false};
  const auto& row = found->row;
  if (row.counts != decltype(row.counts){})
    return true;
  if (x.type == channel_type::person)
    return has_settings(row.flags);
  TRY(last, last_erasure_of(in, row));
  return last.generation == 0 || (row.flags & flags::exists) != 0
         || found->head.last_seq > last.to_seq;
}

namespace {

/// Continues after a failure, because the other groups may lack pages too.
errc add_ids_of_groups(stored_ids& to, served_replicas& replicas) {
  auto res = errc::none;
  for (group_id i = 0; i < replicas.groups(); ++i) {
    const auto e = replicas.try_read(
      data_owner::group(i), [&](replica_store& of) { return to.add(of); });
    if (e != errc::none && replicas.has(i))
      res = e == errc::corrupt ? errc::unavailable : e;
  }
  return res;
}

} // namespace

jindou::result<browsed> list_stored_ids(const browse& what,
                                        served_replicas& replicas) {
  const auto limit = std::clamp<std::size_t>(what.limit, 1, browsed_rows_max);
  const auto held = replicas.hold();
  stored_ids page{what.key, what.after.key.id, limit};
  const auto failure = add_ids_of_groups(page, replicas);
  browsed res;
  const auto all = page.candidates();
  for (const auto& key : all) {
    TRY(listed, replicas.read(data_owner::channel(key), [&](replica_store& of) {
      return page.is_certain(key) ? result<bool>{true}
                                  : stored_ids::has_data(of, key);
    }));
    if (listed)
      res.ids.push_back(key.id);
  }
  if (failure != errc::none)
    return failure;
  if (all.size() == limit)
    res.next = browse_cursor{0, *all.rbegin()};
  return res;
}

} // namespace jindou::storage
