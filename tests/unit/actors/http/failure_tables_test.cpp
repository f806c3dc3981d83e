#include "actors/basics/net/asio_gate.hpp"
#include "actors/http/api/steps.hpp"
#include "messages/basics/try.hpp"
#include "tests/unit/actors/http/http_fixture.hpp"

#include <memory>
#include <optional>
#include <string>

namespace jindou::actors::http::test {
namespace {

waiting<api_result> pass_errc_on(http_call&) {
  const result<void> step{errc::not_found};
  CO_TRY(step);
  co_return http_answer{200, "{}"};
}

waiting<api_result> give_own_error(http_call&) {
  co_return error_of(errc::not_found);
}

waiting<result<std::string>> fail_in_action(http_call&, std::monostate) {
  co_return errc::not_found;
}

waiting<void> keep_result(waiting<api_result> work,
                          std::optional<api_result>& to) {
  to.emplace(co_await std::move(work));
}

class failure_tables_test : public http_fixture {
protected:
  /// Returns the error of a row for the manager, or for a user.
  api_error error_from(const route& row, bool is_user = false) {
    boost::asio::io_context io;
    http_request request;
    request.gate = std::make_shared<asio_gate>(io);
    const http_context context{request, options};
    listener_state shared;
    http_call call{context.begin_call(), context, shared,
                   is_user ? api_caller{user_caller{"a"}}
                           : api_caller{manager_caller{}},
                   is_user ? api_dialect::client : api_dialect::manager};
    std::optional<api_result> res;
    request.gate->start(
      keep_result(is_user ? row.run_for_user(call, {}) : row.run(call), res));
    io.run();
    return res.value().error();
  }
};

TEST_F(failure_tables_test, the_table_of_the_route_words_an_errc) {
  const auto row = route::read("/x", pass_errc_on);
  EXPECT_EQ(error_from(row).code, "invalid_request");
  const auto worded = error_from(row.failures(message_failure));
  EXPECT_EQ(worded.status, 404U);
  EXPECT_EQ(worded.code, "message_not_found");
  EXPECT_FALSE(worded.unworded);
}

TEST_F(failure_tables_test, the_table_also_words_the_errc_of_an_action) {
  const auto row = route::read("/x", steps<parse_nothing, fail_in_action>);
  EXPECT_EQ(error_from(row.failures(message_failure)).status, 404U);
}

TEST_F(failure_tables_test, an_error_of_the_handler_itself_stays) {
  const auto row = route::read("/x", give_own_error).failures(message_failure);
  EXPECT_EQ(error_from(row).status, 400U);
}

TEST_F(failure_tables_test, users_can_have_another_table) {
  const auto row = route::read("/x", pass_errc_on)
                     .for_users(policy::action::own_data)
                     .user_failures(message_failure);
  EXPECT_EQ(error_from(row).status, 400U);
  EXPECT_EQ(error_from(row, true).status, 404U);
}

TEST_F(failure_tables_test, an_errc_has_a_status_before_any_table) {
  const api_result x{errc::unavailable};
  EXPECT_EQ(x.error().status, 503U);
  EXPECT_EQ(x.error().unworded, errc::unavailable);
}

} // namespace
} // namespace jindou::actors::http::test
