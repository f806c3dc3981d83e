// The part of `applier_reads` that finds entries in the log.

#include "storage/read_entries.hpp"
#include "storage/state/applier/applier_reads.hpp"
#include "storage/state/reads/entry_lookup.hpp"
#include "storage/state/reads/log_paging.hpp"

#include <caf/typed_event_based_actor.hpp>

#include <memory>
#include <utility>

namespace jindou::storage {

/// Apply needs no old block of the log, so a damaged one costs only who asks.
/// One with rows comes back from a READER.
void applier_reads::on_log_page(const log_page_request_ptr& what) {
  if (what->rows.empty()) {
    locate_page(replicas_, *what);
    if (!what->rows.empty())
      return self_->send(queries_.next_reader(), what);
  }
  name_page(replicas_, *what);
  what->answer->answer(std::move(what->page));
}

void applier_reads::on_fetch_entries(const fetch_entries_ptr& what) {
  auto index = replicas_.of_owner(owner_of(*what));
  if (!index)
    return what->answer->answer(index.error());
  auto places = locate_entries(replicas_[*index], what->first, what->last);
  if (places)
    return self_->send(queries_.next_reader(),
                       std::make_shared<const read_entries>(
                         read_entries{*std::move(places), what}));
  const auto& why = places.error();
  if (why.what == fault::not_found)
    return what->answer->answer(errc::not_found);
  what->answer->answer(is_damage(why) ? errc::corrupt
                                      : replicas_.failed(*index, why));
}

} // namespace jindou::storage
