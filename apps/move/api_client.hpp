#pragma once

#include "apps/move/json_values.hpp"
#include "apps/move/report.hpp"
#include "messages/basics/result.hpp"

#include <chrono>
#include <memory>
#include <string>

struct curl_slist;

namespace jindou::moving {

/// Why a call has no answer.
struct refusal {
  std::string text;
  /// The answer would have been too long.
  bool too_large = false;
};

using answer = result<json, refusal>;

/// The HTTP API of one side.
struct api_access {
  std::string url;
  std::string token;
};

/// Makes one call after the other over connections that it keeps. Every call of
/// a move may be repeated, so it is while the server is away or busy, for
/// `patience`. After that, and for a wrong token, the run is stopped.
class api_client {
public:
  api_client(const api_access& to, std::chrono::seconds patience, report& log);

  /// `node`: the URL of another node of the same cluster.
  answer get(const std::string& path, const std::string& node = {});
  answer post(const std::string& path, const json& body,
              const std::string& node = {});

private:
  /// Shape: status 0 and the reason as `body` if none came.
  struct response {
    long status = 0;
    std::string body;
    bool too_large = false;
  };

  answer call(const std::string& node, const std::string& path);
  response exchange();

  std::string url_;
  std::chrono::seconds patience_;
  report& log_;
  std::unique_ptr<curl_slist, void (*)(curl_slist*)> headers_;
  std::unique_ptr<void, void (*)(void*)> curl_;
};

/// Refuses an answer that is neither an array nor null, as Go writes an empty
/// one: it must not be taken for an empty list.
answer as_list(answer x);

} // namespace jindou::moving
