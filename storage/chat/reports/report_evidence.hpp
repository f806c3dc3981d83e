#pragma once

#include "messages/chat/reports/report_commands.hpp"
#include "storage/chat/files/file_holds.hpp"

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace jindou::storage {

/// Adds, expires and erases the evidence of one report, with the uses of its
/// files. Below feature level 5, a report has no filings and no kept subject.
class stored_evidence {
public:
  stored_evidence(state& in, const record::head& head, std::string id)
      : state_(in), head_(head), id_(std::move(id)) {
    // nop
  }

  /// True if `filing` is new, and the report has room for it.
  result<bool> accepts(std::uint32_t filing);

  result<void> add(const command::report_file& x);

  /// Deletes the evidence that has expired at `time`, which includes that from
  /// before feature level 5. Returns when the oldest of the rest was copied, or
  /// 0.
  result<std::uint64_t> expire(std::uint64_t time);

  /// True if `uid` is the reported user, or the creator of the reported group.
  result<bool> is_subject(const std::string& uid);

  /// Deletes the rows that name `uid`. Returns false if there are none.
  result<bool> erase(const std::string& uid);

  /// Ends the uses of the files that only deleted rows have named.
  result<void> release_unnamed_files();

  /// Finishes the erasures that the open report has postponed.
  result<void> erase_kept_subjects();

private:
  /// Maps each filing to its time.
  result<std::map<std::uint32_t, std::uint64_t>> filings();
  result<void> use_files(std::uint32_t filing, const std::string& key_list);
  result<void> revoke_files_of(const std::string& uid);

  template <class Row>
  result<std::vector<Row>> rows_naming(const std::string& uid);

  state& state_;
  const record::head& head_;
  std::string id_;
  keyed_tables& rows_ = state_.rows();
  file_holds holds_{state_, head_};
};

} // namespace jindou::storage
