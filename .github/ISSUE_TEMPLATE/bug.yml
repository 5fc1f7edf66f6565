name: Bug report
description: A wrong result, a wrong explanation, or a problem with the page or the command.
body:
  - type: textarea
    id: link
    attributes:
      label: Share link
      description: Pause the run where the problem appears and press "Share link". For the CLI, paste the command and its input.
    validations:
      required: true
  - type: textarea
    id: actual
    attributes:
      label: What happened?
    validations:
      required: true
  - type: textarea
    id: expected
    attributes:
      label: What did you expect?
      description: If a protocol differs from its paper, please name the section or figure.
    validations:
      required: true
  - type: input
    id: environment
    attributes:
      label: Browser and device, or the output of `consistory --version`
