#include "storage/chat/reports/report_evidence.hpp"

#include "messages/basics/try.hpp"
#include "messages/chat/files/file_keys.hpp"
#include "messages/chat/files/payload_keys.hpp"
#include "storage/chat/users/scans/user_rows.hpp"

#include <algorithm>

namespace jindou::storage {

using keyed::report_copy_row;
using keyed::report_part_row;
using keyed::report_place;

// -- filings ------------------------------------------------------------------

result<std::map<std::uint32_t, std::uint64_t>> stored_evidence::filings() {
  std::map<std::uint32_t, std::uint64_t> res;
  TRY(rows_.scan(rows_with<report_copy_row>(id_).from(1, 0),
                 [&res](row_values& values) {
                   const auto x = keyed::take_row<report_copy_row>(values);
                   res.emplace(x.filing, x.copied);
                   return true;
                 }));
  return res;
}

result<bool> stored_evidence::accepts(std::uint32_t filing) {
  TRY(all, filings());
  return filing > (all.empty() ? 0 : all.rbegin()->first)
         && all.size() < report_copy_row::filings_max;
}

result<void> stored_evidence::add(const command::report_file& x) {
  std::string keys;
  for (auto row : x.copies) {
    row.id = id_;
    row.filing = row.place == report_place::target ? 0 : x.filing;
    row.copied = head_.time;
    keys += row.file_keys;
    rows_.put(row);
  }
  return use_files(x.filing, keys);
}

result<void> stored_evidence::use_files(std::uint32_t filing,
                                        const std::string& key_list) {
  return holds_.replace_uses({{keyed::holder_kind::report, id_}, filing},
                             split_key_list(key_list));
}

result<std::uint64_t> stored_evidence::expire(std::uint64_t time) {
  TRY(all, filings());
  const auto kept = std::ranges::find_if(all, [time](const auto& x) {
    return x.second + keyed::report_row::kept_ms_max > time;
  });
  if (kept == all.end())
    TRY(erase_kept_subjects());
  for (auto x = all.begin(); x != kept; ++x)
    rows_.drop<report_copy_row>(id_, x->first);
  for (auto place = static_cast<unsigned>(report_place::name);
       place < command::report_put::parts_max; ++place)
    rows_.drop<report_part_row>(id_, place);
  if (kept == all.end() && state_.mark().feature_level >= fifth_feature_level)
    rows_.drop<report_copy_row>(id_);
  const auto last = kept == all.end() ? UINT32_MAX : kept->first - 1;
  TRY(holds_.drop_uses({keyed::holder_kind::report, id_}, 0, last));
  return kept == all.end() ? std::uint64_t{0} : kept->second;
}

// -- erasures -----------------------------------------------------------------

result<bool> stored_evidence::is_subject(const std::string& uid) {
  TRY(target, rows_.find<report_part_row>(id_, report_place::target));
  TRY(creator, rows_.find<report_copy_row>(id_, 0, report_place::target));
  return target.value_or(report_part_row{}).channel
           == channel_key{channel_type::person, uid}
         || creator.value_or(report_copy_row{}).uid == uid;
}

template <class Row>
result<std::vector<Row>> stored_evidence::rows_naming(const std::string& uid) {
  std::vector<Row> res;
  TRY(rows_.scan(rows_with<Row>(id_), [&](row_values& values) {
    if (names_user(keyed::description_of<Row>, values, uid))
      res.push_back(keyed::take_row<Row>(values));
    return true;
  }));
  return res;
}

result<bool> stored_evidence::erase(const std::string& uid) {
  TRY(parts, rows_naming<report_part_row>(uid));
  TRY(copies, rows_naming<report_copy_row>(uid));
  for (const auto& x : parts)
    rows_.drop<report_part_row>(id_, x.place);
  for (const auto& x : copies)
    rows_.drop<report_copy_row>(id_, x.filing, x.place);
  rows_.drop<keyed::kept_subject_row>(id_, uid);
  TRY(release_unnamed_files());
  return !parts.empty() || !copies.empty();
}

result<void> stored_evidence::release_unnamed_files() {
  if (state_.mark().feature_level < fifth_feature_level)
    return {};
  TRY(uses, rows_.list(
              rows_with<keyed::file_use_row>(keyed::holder_kind::report, id_)));
  if (uses.empty())
    return {};
  TRY(parts, rows_.list(rows_with<report_part_row>(id_)));
  TRY(copies, rows_.list(rows_with<report_copy_row>(id_)));
  std::map<std::uint32_t, std::string> keys_by_filing;
  for (const auto& x : uses)
    keys_by_filing.try_emplace(static_cast<std::uint32_t>(x.seq));
  for (const auto& x : parts)
    keys_by_filing[0] += x.file_keys;
  for (const auto& x : copies)
    keys_by_filing[x.filing] += x.file_keys;
  for (const auto& [filing, keys] : keys_by_filing)
    TRY(use_files(filing, keys));
  return {};
}

result<void> stored_evidence::erase_kept_subjects() {
  TRY(all, rows_.list(rows_with<keyed::kept_subject_row>(id_)));
  for (const auto& x : all) {
    TRY(revoke_files_of(x.uid));
    TRY(erase(x.uid));
  }
  return {};
}

result<void> stored_evidence::revoke_files_of(const std::string& uid) {
  TRY(uses, rows_.list(
              rows_with<keyed::file_use_row>(keyed::holder_kind::report, id_)));
  const auto prefix = files_prefix_of(uid);
  for (const auto& x : uses) {
    if (!x.key.starts_with(prefix))
      continue;
    TRY(found, holds_.find({x.key, x.holder}));
    if (auto row = found) {
      row->revoked = keyed::revocation::erased;
      holds_.change(found, *std::move(row));
    }
  }
  return {};
}

} // namespace jindou::storage
