#include "apps/node/wiring/users/user_exporter.hpp"

#include "apps/node/wiring/users/saved_state.hpp"
#include "messages/basics/try.hpp"

#include <optional>
#include <utility>

namespace jindou::app {

namespace {

constexpr std::size_t waiting_exports_max = 16;

/// A page ends this long after its request, well before the request's deadline.
constexpr std::chrono::milliseconds export_page_time{1'500};

} // namespace

user_exporter::user_exporter(actors::service_context& context,
                             shared_options config,
                             std::shared_ptr<storage::scanned_store> store)
    : context_(context), config_(std::move(config)), store_(std::move(store)) {
  // nop
}

void user_exporter::add(export_request x) {
  if (pages_.size() >= waiting_exports_max)
    return x.answer->answer(errc::busy);
  pages_.push_back({std::move(x), context_.now() + export_page_time});
  context_.set_backlog(pages_.size());
  context_.wake();
}

actors::waiting<void> user_exporter::run() {
  for (;;) {
    context_.set_backlog(pages_.size());
    while (pages_.empty())
      co_await context_.wait_for_work();
    auto page = co_await read_page(pages_.front());
    if (page)
      context_.note_success();
    else
      context_.note_error(std::string{to_string(page.error())});
    pages_.front().request.answer->answer(std::move(page));
    pages_.pop_front();
  }
}

group_id user_exporter::home_of(const waiting_page& x) const {
  return context_.node().slots().group_of_owner(
    data_owner::user(x.request.uid));
}

/// Reads from the part at the cursor. It takes at least one step, so that
/// every page makes progress.
actors::waiting<result<void>>
user_exporter::read_part(const waiting_page& x, storage::user_records& to) {
  const auto part = to.cursor().part;
  const auto group = part != 0 ? part : home_of(x);
  CO_TRY(co_await save_applied(context_, *store_, group));
  storage::user_scan scan{*store_, group, x.request.uid, true};
  while (to.step(scan)) {
    if (to.cursor().part != part || to.full() || context_.now() >= x.end)
      co_return result<void>{};
    co_await context_.sleep_for(clock::duration::zero());
  }
  co_return errc::unavailable;
}

actors::waiting<result<export_page>>
user_exporter::read_page(const waiting_page& x) {
  const auto groups = context_.node().slots().groups.size();
  const auto now = static_cast<std::uint64_t>(context_.node().expiry_ms());
  storage::user_records page{
    x.request.from, x.request.records_max, {now, config_->retention.expire_on}};
  // The user's conversations name the commands to the user in all groups. An
  // earlier page can have come from another node.
  if (page.cursor().part != 0)
    CO_TRY(co_await save_applied(context_, *store_, home_of(x)));
  while (page.cursor().part < groups) {
    CO_TRY(co_await read_part(x, page));
    if (page.full() || context_.now() >= x.end)
      break;
  }
  export_page res{page.take(), std::nullopt};
  if (page.cursor().part < groups)
    res.next = page.cursor();
  co_return res;
}

} // namespace jindou::app
