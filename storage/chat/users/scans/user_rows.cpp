#include "storage/chat/users/scans/user_rows.hpp"

#include "messages/tables/feature_rows.hpp"
#include "storage/chat/users/scans/user_scan.hpp"

#include <algorithm>

namespace jindou::storage {

bool is_exported(const keyed::description& of) {
  return of.owned_by != keyed::owner::group || of.has(content::uid);
}

row_range exported_rows(const keyed::description& of, std::string_view uid) {
  if (of.owned_by == keyed::owner::user)
    return {&of, {column_value(uid)}, 1};
  if (!of.has(content::uid))
    return {&of, {column_value(channel_type::person), column_value(uid)}, 2};
  return {.of = &of,
          .only = {{of.first_with(content::uid), column_value(uid)}}};
}

bool names_user(const keyed::description& of, const row_values& row,
                std::string_view uid) {
  for (std::size_t i = 0; i < row.size(); ++i) {
    const auto holds = of.columns()[i].holds;
    if (holds == content::channel_id) {
      const auto channel = keyed::channel_in(row, i);
      if (is_chat_of(channel, uid)
          || (channel.type == channel_type::person && channel.id == uid))
        return true;
    } else if (keyed::is_name(holds) && std::get<std::string>(row[i]) == uid) {
      return true;
    }
  }
  return false;
}

std::string_view kept_hash_in(const keyed::description& of,
                              const row_values& row) {
  const auto has_hash = of.id == keyed::kept_removal_row::declared.id
                        || of.id == keyed::kept_bar_row::declared.id
                        || of.id == keyed::kept_exclusion_row::declared.id;
  return has_hash ? std::get<std::string>(row[2]) : std::string_view{};
}

std::vector<const keyed::description*> tables_with_users() {
  std::vector res{&keyed::description_of<conversation_row>};
  for (const auto* x : keyed::all_feature_tables())
    if (x->has(content::uid) || is_searched_whole(*x))
      res.push_back(x);
  return res;
}

bool is_searched_whole(const keyed::description& of) {
  return of.has(content::other_uid) || of.has(content::channel_id);
}

bool is_found_by_key(const keyed::description& of) {
  return of.owned_by == keyed::owner::user && !is_searched_whole(of);
}

row_range rows_to_search(const keyed::description& of, std::string_view uid) {
  return is_searched_whole(of) ? row_range{&of} : exported_rows(of, uid);
}

void continue_after(row_range& range, const row_values& row) {
  const auto key = std::span{row}.first(range.of->key_columns);
  range.start.assign(key.begin(), key.end());
  range.skips_start = true;
}

} // namespace jindou::storage
