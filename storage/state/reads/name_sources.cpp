#include "storage/state/reads/name_sources.hpp"

#include "messages/basics/try.hpp"
#include "messages/chat/groups/tables/social_tables.hpp"
#include "messages/chat/presence/last_seen_row.hpp"
#include "messages/chat/users/profile_row.hpp"

namespace jindou::storage {

namespace {

template <class Row>
result<void> add_uids_of(keyed_tables& in, first_names& to) {
  return to.add_sorted([&in](const auto& from, const auto& visit) {
    return in.scan(rows_with<Row>().from(from.id), [&](row_values& x) {
      return visit({0, keyed::take_row<Row>(x).uid});
    });
  });
}

} // namespace

result<void> add_uids(state& in, first_names& to) {
  TRY(add_uids_of<user_row>(in.rows(), to));
  if (in.mark().feature_level < third_feature_level)
    return {};
  return add_uids_of<keyed::last_seen_row>(in.rows(), to);
}

result<void> add_profiles(state& in, name_search& to) {
  using keyed::profile_row;
  if (in.mark().feature_level < profile_row::declared.level)
    return {};
  return in.rows().scan(rows_with<profile_row>().from(to.begin_source()),
                        [&to](row_values& values) {
                          const auto x = keyed::take_row<profile_row>(values);
                          return to.add(x.channel, x.name);
                        });
}

} // namespace jindou::storage
