#include "actors/pools/channel/delivery/sender_names.hpp"

#include "messages/catalog/look_up.hpp"
#include "messages/tables/feature_rows.hpp"

#include <utility>

namespace jindou::actors {

namespace {

/// Copies a field of the row with the key `key` to `to`, if that row exists.
/// `all` owns `to`, and counts the responses.
template <class Row, class Field>
look_up_ptr query_into(Field& to, Field Row::* field, const auto& all,
                       const auto&... key) {
  using rows = answer_of<fetch_rows>;
  auto query = keyed::query_rows(keyed::row_with<Row>(key...));
  query.answer = make_reply<rows>([&to, field, all](result<rows> found) {
    if (found && !found->empty())
      to = keyed::take_row<Row>(found->front()).*field;
    if (--all->left == 0)
      all->done();
  });
  return std::make_shared<look_up>(std::move(query));
}

} // namespace

bool sender_names::is_fresh(std::string_view uid, std::int64_t now_ms) const {
  const auto i = known_.find(uid);
  return i != known_.end() && now_ms - i->second.read_ms < fresh_ms;
}

const sender_names::sender& sender_names::of(std::string_view uid) const {
  static const sender unknown;
  const auto i = known_.find(uid);
  return i == known_.end() ? unknown : i->second;
}

void sender_names::read(const channel_key& group, std::vector<std::string> uids,
                        const channel_services& services,
                        std::function<void()> done) {
  const auto all = std::make_shared<running_read>();
  all->uids = std::move(uids);
  all->senders.resize(all->uids.size());
  all->left = 2 * all->uids.size();
  all->done = std::move(done);
  for (std::size_t i = 0; i < all->uids.size(); ++i) {
    const auto& uid = all->uids[i];
    auto& to = all->senders[i];
    services.look_up(query_into(to.name, &keyed::profile_row::name, all,
                                channel_key{channel_type::person, uid}));
    services.look_up(
      query_into(to.role, &keyed::role_row::role, all, group, uid));
  }
  read_ = all;
}

bool sender_names::finish_read(std::int64_t now_ms) {
  // A message can wait this long behind an earlier one of this node.
  constexpr std::int64_t kept_ms = 10'000;
  if (!read_ || read_->left != 0)
    return !read_;
  if (now_ms - swept_ms_ >= kept_ms) {
    swept_ms_ = now_ms;
    std::erase_if(known_, [=](const auto& x) {
      return now_ms - x.second.read_ms >= kept_ms;
    });
  }
  const auto all = std::exchange(read_, nullptr);
  for (std::size_t i = 0; i < all->uids.size(); ++i) {
    all->senders[i].read_ms = now_ms;
    known_[all->uids[i]] = std::move(all->senders[i]);
  }
  return true;
}

} // namespace jindou::actors
