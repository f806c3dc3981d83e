#include "storage/chat/users/name_search.hpp"

#include "messages/chat/search/search_text.hpp"

#include <iterator>
#include <utility>

namespace jindou::storage {

name_search::name_search(const browse& what, std::size_t limit,
                         std::size_t rows_per_source)
    : terms_(search::terms_of(what.key.id)),
      after_(what.after.key),
      limit_(limit),
      rows_per_source_(rows_per_source) {
  // A term of a name also matches inside a word, unlike that of a message.
  for (auto& x : terms_)
    x.erase(0, x.find_first_not_of(' '));
}

const channel_key& name_search::begin_source() {
  rows_left_ = rows_per_source_;
  return after_;
}

void name_search::end_at(const channel_key& key) {
  end_ = key;
  matches_.erase(matches_.upper_bound(*end_), matches_.end());
}

bool name_search::add(const channel_key& key, const std::string& name) {
  if (key <= after_)
    return true;
  if (end_ && key > *end_)
    return false;
  if (terms_.empty() || search::has_terms(search::searchable(name), terms_)) {
    matches_.emplace(key, name);
    if (matches_.size() > limit_ + 1)
      matches_.erase(std::prev(matches_.end()));
    if (matches_.size() > limit_)
      end_at(matches_.rbegin()->first);
  }
  if (--rows_left_ == 0)
    end_at(key);
  return rows_left_ > 0;
}

void name_search::finish(browsed& to) {
  if (matches_.size() > limit_)
    end_at(std::next(matches_.rbegin())->first);
  for (auto& [key, name] : matches_)
    to.profiles.push_back({key, std::move(name)});
  if (end_)
    to.next = browse_cursor{0, *end_};
}

} // namespace jindou::storage
