#include "storage/state/applier/served_replicas.hpp"

#include "messages/basics/hash.hpp"
#include "storage/log.hpp"

#include <utility>

namespace jindou::storage {

served_replicas::served_replicas(const applier_options& options,
                                 std::function<void(std::size_t)> on_damage)
    : options_(options), on_damage_(std::move(on_damage)) {
  // nop
}

void served_replicas::open() {
  auto opened = state_store::open(options_.state, *options_.report);
  if (!opened)
    return give_up(opened.error());
  store_ = std::move(*opened);
  broken_.resize(store_->all().size());
  for (std::size_t i = 0; i < size(); ++i)
    by_group_.emplace((*this)[i].group(), i);
}

std::size_t served_replicas::put(const replica_start& x) {
  auto i = store_->put(x);
  by_group_.emplace(x.row.group, i);
  broken_.resize(store_->all().size());
  broken_[i] = false;
  return i;
}

std::optional<std::size_t> served_replicas::find(group_id group) const {
  auto found = by_group_.find(group);
  if (found == by_group_.end())
    return std::nullopt;
  return found->second;
}

jindou::result<std::size_t> served_replicas::of_group(group_id group) {
  if (dead_)
    return errc::disk_failed;
  auto i = find(group);
  if (!i)
    return errc::not_leader;
  if (!usable(*i))
    return errc::corrupt;
  return *i;
}

jindou::result<std::size_t> served_replicas::of_hash(std::uint64_t hash) {
  return of_group((*options_.groups)[slot_of(hash)]);
}

jindou::result<std::size_t> served_replicas::of_owner(data_owner owner) {
  return of_group(owner.group_in(*options_.groups));
}

bool served_replicas::usable(std::size_t i) {
  if (dead_ || broken_[i])
    return false;
  if ((*this)[i].loaded())
    return true;
  const cached_reads::suspension may_wait; // A load cannot be repeated.
  auto done = (*this)[i].load();
  if (!done)
    failed(i, done.error());
  return static_cast<bool>(done);
}

errc served_replicas::failed(std::size_t i, const error& why) {
  if (cached_reads::has_missed())
    return errc::busy;
  if (is_damage(why)) {
    log().error("[replica-damaged] the replica of group {} has a corrupt row "
                "({}). It is quarantined and serves no more requests.",
                (*this)[i].group(), why.context);
    if (take_out(i))
      on_damage_(i);
    return errc::corrupt;
  }
  if (!dead_)
    log().critical("[reading-failed] the applier cannot read the store, so the "
                   "node stops ({}, sqlite {}, errno {}): {}",
                   to_string(why.what), why.sqlite_code, why.os_errno,
                   why.context);
  give_up(why);
  return errc::disk_failed;
}

bool served_replicas::take_out(std::size_t i) {
  if (broken_[i])
    return false;
  broken_[i] = true;
  return true;
}

void served_replicas::give_up(const error& why) {
  if (!std::exchange(dead_, true))
    options_.fatal(why);
}

} // namespace jindou::storage
