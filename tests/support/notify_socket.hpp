#pragma once

#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <cstdlib>
#include <cstring>
#include <poll.h>
#include <string>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

namespace jindou::test {

/// The end of the service manager; what this process starts knows it, too.
class notify_socket {
public:
  notify_socket() {
    fd_ = socket(AF_UNIX, SOCK_DGRAM, 0);
    sockaddr_un address{};
    address.sun_family = AF_UNIX;
    std::strncpy(address.sun_path, path_.c_str(), sizeof(address.sun_path) - 1);
    EXPECT_EQ(bind(fd_, reinterpret_cast<sockaddr*>(&address), sizeof(address)),
              0);
    setenv("NOTIFY_SOCKET", path_.c_str(), 1);
  }

  notify_socket(const notify_socket&) = delete;

  ~notify_socket() {
    unsetenv("NOTIFY_SOCKET");
    close(fd_);
  }

  /// The next message; empty if none comes within a minute.
  std::string next() const {
    return within(60'000);
  }

  /// The next message that is there already.
  std::string next_here() const {
    return within(0);
  }

private:
  std::string within(int ms) const {
    pollfd p{fd_, POLLIN, 0};
    if (poll(&p, 1, ms) <= 0)
      return {};
    char buffer[1'024];
    auto n = recv(fd_, buffer, sizeof(buffer), 0);
    return n > 0 ? std::string(buffer, static_cast<std::size_t>(n))
                 : std::string{};
  }

  temp_folder folder_;
  std::string path_ = folder_ / "notify";
  int fd_ = -1;
};

} // namespace jindou::test
