#include "actors/http/webhooks/client/response_reader.hpp"

#include "actors/net/parser_input.hpp"
#include "messages/limits.hpp"

#include <boost/beast/http/basic_parser.hpp>
#include <boost/beast/http/error.hpp>

namespace jindou::actors::webhooks {

/// Uses Boost.Beast's basic parser without its message containers, which are
/// slow to compile.
class response_reader::parser final
    : public boost::beast::http::basic_parser<false> {
public:
  explicit parser(bool head_only) {
    header_limit(limits::http_header_bytes_max);
    // Disable Beast's own body limit. With it, an oversized body would also
    // fail the parsing of the headers, and the HTTP status would be lost.
    body_limit(UINT64_MAX);
    skip(head_only);
  }

  response found;

private:
  using text = boost::beast::string_view;
  using error = boost::beast::error_code;

  void on_response_impl(int code, text, int, error&) override {
    found.status = static_cast<unsigned>(code);
  }

  std::size_t on_body_impl(text part, error& e) override {
    if (found.body.size() + part.size() > body_bytes_max)
      e = boost::beast::http::error::body_limit;
    else
      found.body.append(part.data(), part.size());
    return part.size();
  }

  std::size_t on_chunk_body_impl(std::uint64_t, text part, error& e) override {
    return on_body_impl(part, e);
  }

  // clang-format off
  void on_request_impl(boost::beast::http::verb, text, text, int,
                       error&) override {}
  void on_field_impl(boost::beast::http::field, text, text, error&) override {}
  void on_header_impl(error&) override {}
  void on_body_init_impl(const boost::optional<std::uint64_t>&,
                         error&) override {}
  void on_chunk_header_impl(std::uint64_t, text, error&) override {}
  void on_finish_impl(error&) override {}
  // clang-format on
};

response_reader::response_reader(bool head_only)
    : parser_(std::make_unique<parser>(head_only)), head_only_(head_only) {
  // nop
}

response_reader::~response_reader() = default;

bool response_reader::take(std::string_view bytes) {
  std::string_view rest = unread_.append(bytes);
  boost::beast::error_code e;
  while (!e && may_parse(*parser_, rest.size()) && !parser_->is_done()) {
    rest.remove_prefix(
      parser_->put(boost::asio::const_buffer{rest.data(), rest.size()}, e));
    if (parser_->is_done() && parser_->found.status / 100 == 1)
      // Skip an informational (1xx) response. The final response follows it.
      parser_ = std::make_unique<parser>(head_only_);
  }
  unread_.erase(0, unread_.size() - rest.size());
  broken_ = e
            && (e != boost::beast::http::error::need_more
                || unread_.size() > limits::http_header_bytes_max);
  return broken_ || parser_->is_done();
}

response response_reader::finish() {
  if (!parser_->is_header_done() || parser_->found.status == 0)
    return {.failure = parser_->got_some() ? "the answer is not HTTP"
                                           : "closed without an answer"};
  if (broken_ || !(parser_->is_done() || parser_->need_eof()))
    parser_->found.body.clear();
  return std::move(parser_->found);
}

bool response_reader::keeps_alive() const {
  return !broken_ && parser_->is_done() && parser_->keep_alive()
         && unread_.empty();
}

} // namespace jindou::actors::webhooks
