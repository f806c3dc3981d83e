// The part of `applier_reads` that finds entries in the log.

#include "storage/log/readers/read_entries.hpp"
#include "storage/state/applier/queries/applier_reads.hpp"
#include "storage/state/reads/entry_lookup.hpp"
#include "storage/state/reads/log_paging.hpp"

#include <caf/typed_event_based_actor.hpp>

#include <memory>
#include <utility>

namespace jindou::storage {

/// Apply needs no old block of the log, so a damaged one costs only who asks.
/// One with rows comes back from a READER.
void applier_reads::on_log_page(const log_page_request_ptr& what) {
  if (what->rows.empty())
    return queries_.run_changing([this, what, at = paging_place{}]() mutable {
      locate_page(replicas_, *what, at);
      if (what->rows.empty())
        respond(*what, std::move(what->page));
      else if (!replicas_.is_blocked())
        self_->send(queries_.next_reader(), what);
    });
  queries_.run_changing([this, what, at = paging_place{}]() mutable {
    name_page(replicas_, *what, at);
    respond(*what, std::move(what->page));
  });
}

void applier_reads::on_fetch_entries(const fetch_entries_ptr& what) {
  auto places = replicas_.read(owner_of(*what), [&](replica_store& in) {
    auto found = locate_entries(in, what->first, what->last);
    using outcome = jindou::result<decltype(found)::value_type>;
    if (found)
      return result<outcome>{*std::move(found)};
    if (found.error().what == fault::not_found)
      return result<outcome>{errc::not_found};
    return is_damage(found.error()) ? result<outcome>{errc::corrupt}
                                    : result<outcome>{found.error()};
  });
  if (!places || !*places)
    return what->answer->answer(places ? places->error() : places.error());
  self_->send(queries_.next_reader(),
              std::make_shared<const read_entries>(
                read_entries{**std::move(places), what}));
}

} // namespace jindou::storage
