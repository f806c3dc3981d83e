#pragma once

#include "actors/inspection/port/envelope.hpp"
#include "apps/shell/address.hpp"
#include "messages/basics/result.hpp"

#include <functional>
#include <memory>
#include <string>

namespace jindou::shell {

/// Certificate, key and CA for a node beyond this machine; empty: no TLS.
struct tls_files {
  std::string cert;
  std::string key;
  std::string ca;
};

/// A connection to a node.
class node_link {
public:
  using answer = result<actors::inspection::table, std::string>;

  /// Errors: why not, for people, within 3 s.
  static result<std::unique_ptr<node_link>, std::string>
  open(const address& at, const tls_files& files);

  node_link(const node_link&) = delete;
  ~node_link();

  /// Asks and waits until the answer is there or `given_up` says so.
  /// Errors: why there is no answer, for people; then `lost` may tell that a
  ///         new link is needed.
  answer ask(const actors::inspection::question& x,
             const std::function<bool()>& given_up);

  bool lost() const;

private:
  struct inner;

  explicit node_link(std::unique_ptr<inner> x);

  std::unique_ptr<inner> inner_;
};

} // namespace jindou::shell
