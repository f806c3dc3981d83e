#include "actors/http/api/catch_up/rollback_check.hpp"

#include <random>
#include <utility>
#include <vector>

namespace jindou::actors::http {

namespace {

std::uint64_t random_process_number() {
  static const auto res = [] {
    std::random_device source;
    return std::uniform_int_distribution<std::uint64_t>{1}(source);
  }();
  return res;
}

waiting<result<std::vector<named_value>>>
read_start_marks(http_call& call, data_owner home, node_id node) {
  fetch_named_values query{
    start_mark::prefix_of(node), call.group_of(home), {}};
  co_return co_await call.read_local(std::move(query));
}

waiting<result<group_terms>> read_cursor_terms(http_call& call,
                                               const sync_cursor& x) {
  fetch_terms query{x.furthest(), {}};
  co_return co_await call.read_local(std::move(query));
}

} // namespace

waiting<result<bool>> is_rolled_back(http_call& call, data_owner home,
                                     const sync_cursor& x) {
  if (x.terms.empty())
    co_return false;
  const auto terms = co_await read_cursor_terms(call, x);
  if (!terms)
    co_return terms.error();
  const auto marks = co_await read_start_marks(call, home, x.issuer.node);
  if (!marks)
    co_return marks.error();
  co_return x.has_other_terms(*terms) || x.issuer.is_lost(*marks);
}

waiting<result<void>> mark_cursor(http_call& call, data_owner home,
                                  sync_cursor& x) {
  auto terms = co_await read_cursor_terms(call, x);
  if (!terms)
    co_return terms.error();
  x.note_terms(*std::move(terms));
  const auto self = call.options.own_id;
  const auto marks = co_await read_start_marks(call, home, self);
  if (!marks)
    co_return marks.error();
  auto own = start_mark::newest(self, *marks);
  if (own.process != random_process_number()) {
    own = {self, own.number + 1, random_process_number()};
    const std::vector<command::any> put{own.put()};
    const auto stored = co_await call.propose(home, put);
    call.renew_deadline();
    // A full disk must not stop reads. The cursor then keeps its earlier mark.
    if (!stored || stored->front().error != errc::none)
      co_return result<void>{};
  }
  x.issuer = own;
  co_return result<void>{};
}

} // namespace jindou::actors::http
