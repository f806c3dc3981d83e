#include "actors/chat/files/inspection/space_ranking.hpp"

#include "messages/basics/ids.hpp"
#include "messages/chat/files/file_keys.hpp"

#include <algorithm>
#include <functional>
#include <utility>

namespace jindou::actors::inspection {

space_ranking::space_ranking(std::vector<group_id> groups, std::size_t limit)
    : groups_(std::move(groups)), limit_(limit), holds_(groups_) {
  // nop
}

const fetch_holds* space_ranking::needed_holds() const {
  return holds_.needed();
}

const fetch_uids* space_ranking::needed_uids() const {
  return unnamed_ == 0 || tables_.empty() ? nullptr : &tables_.back();
}

void space_ranking::add(std::vector<file_hold> page) {
  holds_.add(std::move(page));
  while (const auto x = holds_.next())
    count(*x);
  if (holds_.needed() == nullptr) {
    end_uploader();
    begin_naming();
  }
}

void space_ranking::add(const std::vector<std::string>& uids) {
  if (uids.empty())
    tables_.pop_back();
  else
    tables_.back().after = uids.back();
  for (const auto& x : uids)
    name(x);
  hashed_uids_ += uids.size();
}

/// A forwarded file counts once, and for its uploader.
void space_ranking::count(const held_file& x) {
  if (!x.takes_space)
    return;
  if (current_.files == 0 || !x.key.starts_with(current_.hash)) {
    end_uploader();
    current_.hash = x.key.substr(0, 2 * file_key_part_bytes);
  }
  ++files_;
  ++current_.files;
  current_.bytes += x.size;
  current_.permanent_bytes += x.is_permanent ? x.size : 0;
}

void space_ranking::end_uploader() {
  auto x = std::exchange(current_, {});
  if (x.files == 0)
    return;
  ++uploaders_;
  const auto at
    = std::ranges::upper_bound(top_, x.bytes, std::greater{}, &uploader::bytes);
  top_.insert(at, std::move(x));
  if (top_.size() > limit_)
    top_.pop_back();
}

void space_ranking::begin_naming() {
  using enum uid_table;
  for (const auto& x : top_)
    uids_.emplace(x.hash, "");
  unnamed_ = uids_.size();
  name(std::string{well_known::system_uid});
  for (const auto from : {conversation, last_seen, user, upload})
    for (const auto group : groups_)
      tables_.push_back({group, from});
}

void space_ranking::name(const std::string& uid) {
  const auto found = uids_.find(user_hash_of(uid));
  if (found == uids_.end() || !found->second.empty())
    return;
  found->second = uid;
  --unnamed_;
}

table space_ranking::progress() const {
  table res;
  res.facts = {{"counted_files", std::to_string(files_), kind::number},
               {"searched_uids", std::to_string(hashed_uids_), kind::number}};
  return res;
}

table space_ranking::end() const {
  table res;
  res.columns = {{"uid"},
                 {"size", kind::bytes},
                 {"files", kind::number},
                 {"untracked", kind::bytes},
                 {"files_prefix"}};
  res.rows.reserve(top_.size());
  for (const auto& x : top_)
    res.rows.push_back({uids_.at(x.hash), std::to_string(x.bytes),
                        std::to_string(x.files),
                        std::to_string(x.permanent_bytes), x.hash + '/'});
  res.total = uploaders_;
  if (unnamed_ != 0)
    res.notes.emplace_back(
      "A row without a uid is of an erased user, or of a uid that only the "
      "back end has used.");
  return res;
}

} // namespace jindou::actors::inspection
